package dev.faultline.cli.command.reference;

import java.util.List;
import java.util.Locale;

/**
 * The protocols that {@code new protocol} can write. Each has a folder of resources under its name,
 * with {@code Protocol.java.txt}, {@code protocol.yaml} and its {@linkplain #otherSources other
 * sources}.
 */
enum ProtocolTemplate {
  SINGLE,
  REPLICATED;

  /** Returns the file names of the classes whose names do not depend on the protocol's. */
  List<String> otherSources() {
    return switch (this) {
      case SINGLE -> List.of();
      case REPLICATED ->
          List.of(
              "Config.java",
              "Message.java",
              "Event.java",
              "State.java",
              "Server.java",
              "Leader.java",
              "ExclusiveLease.java");
    };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
