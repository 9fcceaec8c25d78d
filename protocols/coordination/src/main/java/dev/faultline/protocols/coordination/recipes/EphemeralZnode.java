package dev.faultline.protocols.coordination.recipes;

import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response.Made;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The life cycle of one ephemeral entry of a client, from the create request to its deletion. */
final class EphemeralZnode {
  private final Connection connection;
  private boolean creating;
  private @Nullable Made entry;
  private @Nullable Runnable onLeft;

  EphemeralZnode(Connection connection) {
    this.connection = connection;
  }

  /**
   * Creates the entry, unless a request is pending. {@code lost} runs when the session expires, and
   * may create it again. No callback runs after {@link #leave}.
   */
  void create(EntryPath directory, Consumer<Made> onCreated, Runnable lost) {
    if (creating) {
      return;
    }
    creating = true;
    connection.enter(
        directory,
        made -> {
          creating = false;
          entry = made;
          if (onLeft == null) {
            onCreated.accept(made);
          } else {
            leave(onLeft);
          }
        },
        () -> {
          entry = null;
          lost.run();
        });
  }

  /** Returns whether the entry exists, as far as the client knows. */
  boolean exists() {
    return entry != null;
  }

  boolean isLeaving() {
    return onLeft != null;
  }

  /** Deletes the entry for good, after any pending create request has completed. */
  void leave(Runnable then) {
    onLeft = then;
    if (entry != null) {
      connection.leave(entry.path(), then);
    } else if (!creating) {
      then.run();
    }
  }
}
