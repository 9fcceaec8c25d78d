package dev.faultline.standin.support;

/** A request that a stand-in refuses although the real server may accept it. */
public final class Refusal {
  public static final String HINT =
      "The real server may accept this: Faultline's stand-in supports only a part of its features.";

  private Refusal() {}

  /** Returns one line. After {@code ERROR} in a log, the run's summary cites it. */
  public static String describe(String error, String request) {
    return (error + " in: " + request + " HINT: " + HINT).replaceAll("\\s+", " ");
  }
}
