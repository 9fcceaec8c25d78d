package dev.faultline.network;

import java.util.List;

/** The entries of {@link NetworkSettings#delays} that met no message in a run. */
public record IdleDelays(List<MessageDelay> entries) {
  public IdleDelays {
    entries = List.copyOf(entries);
  }
}
