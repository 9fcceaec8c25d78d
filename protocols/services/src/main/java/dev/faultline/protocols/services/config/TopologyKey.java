package dev.faultline.protocols.services.config;

import dev.faultline.values.Spelled;

/** The node label that defines a topology domain. */
public enum TopologyKey {
  @Spelled("kubernetes.io/hostname")
  HOSTNAME,
  @Spelled("topology.kubernetes.io/zone")
  ZONE
}
