package dev.faultline.program.wire;

/** The tags of the binary format that {@link WireEncoder} writes and {@link WireDecoder} reads. */
enum WireTypeTag {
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
  PATH,
  DOMAINS,
  RECORD
}
