package dev.faultline.protocols.blocks.config;

import dev.faultline.simulation.Tier;

/** The kinds of servers of a block store. */
public final class BlockStoreServerRoles {
  public static final Tier DATA_NODES = new Tier("datanodes", 'n', 6, 1);
  public static final Tier NAME_NODES = new Tier("namenodes", 'm', 2, 1);
  public static final Tier JOURNAL_NODES = new Tier("journalnodes", 'j', 3, 1);

  private BlockStoreServerRoles() {}
}
