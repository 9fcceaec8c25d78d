package dev.faultline.node;

/** A {@link Node} with resources outside the simulation, which must not outlive the run. */
public interface ExternalResourceOwner {

  /**
   * Called, possibly more than once, if the node is still up when the run ends. It must not use the
   * {@link Context}.
   */
  void release();
}
