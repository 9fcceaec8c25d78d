package com.example.orders;

/** The planted bugs, of which the property {@code bug} selects one. */
enum Bug {
  NONE,
  NEW_KEY,
  DUAL_WRITE,
  LOST_UPDATE
}
