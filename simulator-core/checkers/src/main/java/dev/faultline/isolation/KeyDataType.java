package dev.faultline.isolation;

/** What the keys of a history hold. */
enum KeyDataType {
  LIST,
  REGISTER
}
