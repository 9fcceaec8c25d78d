package dev.faultline.protocols.mapreduce.config;

import dev.faultline.simulation.Tier;

/** The kinds of servers of a MapReduce cluster. */
public final class MapReduceServerRoles {
  /** Each worker is also a data node. */
  public static final Tier WORKERS = new Tier("workers", 'n', 6, 1);

  /** The hosts of job masters, which YARN calls application masters. */
  public static final Tier MASTERS = new Tier("masters", 'a', 2, 1);

  /** Its letter stands for YARN, because scenarios often name a rack {@code r1}. */
  public static final Tier RESOURCE_MANAGERS = new Tier("resourcemanagers", 'y', 1, 1);

  private MapReduceServerRoles() {}
}
