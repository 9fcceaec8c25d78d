package dev.faultline.flow;

import dev.faultline.engine.Engine;

/** A number that falls at a piecewise constant rate, also below zero. */
class Countdown {
  private final Engine engine;

  /** The value at the time {@link #since}. */
  private double value;

  private long since;
  private double perNano;

  Countdown(Engine engine, double value) {
    this.engine = engine;
    this.value = value;
  }

  final double value() {
    return value - perNano * (double) (engine.now() - since);
  }

  final double rate() {
    return perNano;
  }

  /** Changes the rate from now on. */
  final void setRate(double newPerNano) {
    value = value();
    since = engine.now();
    perNano = newPerNano;
  }

  final void setValue(double newValue) {
    value = newValue;
    since = engine.now();
  }

  /** Returns how long it takes to fall by an amount at the current rate, which must be positive. */
  final long nanosFor(double amount) {
    return Math.round(amount / perNano);
  }
}
