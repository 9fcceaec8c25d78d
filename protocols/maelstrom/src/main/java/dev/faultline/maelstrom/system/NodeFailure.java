package dev.faultline.maelstrom.system;

import java.util.Locale;

/** The ways in which a node fails by itself, whatever the workload. Each is a violation. */
enum NodeFailure {
  EXIT,
  HANG,
  UNSUPPORTED,
  /** It did not answer {@code init} or {@code topology} correctly. */
  INIT,
  /** It printed a line that is no message, or that names no node. */
  OUTPUT;

  String checkName() {
    return MaelstromProtocol.NAME + "/" + name().toLowerCase(Locale.ROOT);
  }
}
