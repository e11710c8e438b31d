((_ many i j k l m n o p) Int Bool :where ((< 0 i)))
