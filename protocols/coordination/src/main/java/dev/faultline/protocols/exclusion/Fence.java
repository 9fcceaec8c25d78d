package dev.faultline.protocols.exclusion;

/** Tells whom a later holder has overtaken. */
@FunctionalInterface
public interface Fence {
  /**
   * Whoever carries a smaller token than one that was seen is refused (Kleppmann, "How to do
   * distributed locking", 2016). It takes no clock, and holds however long anybody stood still.
   */
  Fence BY_TOKEN = (token, greatest) -> token < greatest;

  /** Tokens are not looked at. */
  Fence NONE = (token, greatest) -> false;

  /**
   * @param greatest of the tokens that were seen so far
   */
  boolean refuses(long token, long greatest);
}
