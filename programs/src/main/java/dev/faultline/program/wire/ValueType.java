package dev.faultline.program.wire;

/** The tags of the binary format that {@link Encoder} writes and {@link Decoder} reads. */
enum ValueType {
  BOOLEAN,
  INT,
  LONG,
  DOUBLE,
  LATIN1,
  UTF16,
  NODE,
  DURATION,
  OPTIONAL,
  LIST,
  SET,
  MAP,
  ENUM,
  RECORD
}
