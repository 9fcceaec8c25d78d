package dev.faultline.network;

import org.apiguardian.api.API;

/** Where a node stands. A level that the scenario does not name is empty. */
@API(status = API.Status.STABLE)
public record Locality(String region, String zone, String rack) {
  public static final Locality NOWHERE = new Locality("", "", "");
}
