package dev.faultline.histories.model;

/** The operations of a grow-only set. */
public sealed interface SetOperation {
  /** Adds an element and returns {@link Done}. */
  record Add(Object element) implements SetOperation {}

  /** Returns all {@link Elements}, each once and in any order. */
  record Read() implements SetOperation {}
}
