package dev.faultline.network;

import org.apiguardian.api.API;

/** The location of a node. A level that the scenario does not declare is an empty string. */
@API(status = API.Status.STABLE)
public record Locality(String region, String zone, String rack) {
  public static final Locality NOWHERE = new Locality("", "", "");
}
