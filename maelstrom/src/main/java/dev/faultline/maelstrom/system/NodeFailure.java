package dev.faultline.maelstrom.system;

import dev.faultline.maelstrom.process.EndCause;
import java.util.Locale;

/** The ways in which a node fails by itself, whatever the workload. Each is a violation. */
enum NodeFailure {
  EXIT,
  HANG,
  UNSUPPORTED,
  LIMIT,
  /** It did not answer {@code init} or {@code topology} correctly. */
  INIT,
  /** It printed a line that is no message, or that names no node. */
  OUTPUT;

  static NodeFailure of(EndCause cause) {
    return switch (cause) {
      case EXIT -> EXIT;
      case HANG -> HANG;
      case UNSUPPORTED -> UNSUPPORTED;
      case LIMIT -> LIMIT;
    };
  }

  String checkName() {
    return MaelstromProtocol.NAME + "/" + name().toLowerCase(Locale.ROOT);
  }
}
