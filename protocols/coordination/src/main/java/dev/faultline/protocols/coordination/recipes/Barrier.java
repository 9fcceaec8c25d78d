package dev.faultline.protocols.coordination.recipes;

import dev.faultline.node.Context;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationFact.PassedBarrier;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.Response.Found;
import dev.faultline.protocols.coordination.Watch;

/**
 * A barrier: the entry half of ZooKeeper's recipe "Double Barriers". The client that finds enough
 * waiters creates the entry {@code ready}, which the others watch. That entry is persistent, so
 * later clients pass immediately.
 */
public final class Barrier {
  public static final EntryPath ALL = EntryPath.RECIPES.child("barriers");

  private final Context<?> context;
  private final Connection connection;
  private final EntryPath barrier;
  private final int parties;
  private final Runnable passed;
  private final EphemeralZnode ephemeral;

  /** Clients meet at the same barrier only if both {@code name} and {@code parties} are equal. */
  public Barrier(
      Context<?> context, Connection connection, String name, int parties, Runnable passed) {
    this.context = context;
    this.connection = connection;
    this.barrier = ALL.child(name + "-for-" + parties);
    this.parties = parties;
    this.passed = passed;
    this.ephemeral = new EphemeralZnode(connection);
  }

  /** Returns the parent of the entries of the clients that wait at a barrier. */
  public static EntryPath waitingAt(EntryPath barrier) {
    return barrier.child("waiting");
  }

  public void arrive() {
    if (!ephemeral.isLeaving()) {
      ephemeral.create(waitingAt(barrier), made -> count(), () -> {});
    }
  }

  /**
   * Opens the barrier if enough clients are waiting, and otherwise watches it. It counts distinct
   * clients, since a client that has restarted has two entries for a while.
   */
  private void count() {
    connection.call(
        new Request.Look(Watch.children(waitingAt(barrier)), false),
        waiting -> {
          if (waiting.dataOfChildren().size() >= parties) {
            connection.call(new Request.Create(ready(), "", false, false), made -> pass());
          } else {
            watch();
          }
        });
  }

  private void watch() {
    if (!ephemeral.isLeaving()) {
      connection.watch(Watch.entry(ready()), this::await, this::watch);
    }
  }

  /** Passes if the barrier is open; otherwise registers again if the session has expired. */
  private void await(Response ready) {
    if (ready instanceof Found) {
      pass();
    } else if (!ephemeral.exists()) {
      arrive();
    }
  }

  private EntryPath ready() {
    return barrier.child("ready");
  }

  private void pass() {
    if (!ephemeral.isLeaving()) {
      context.report(new PassedBarrier(barrier, parties));
      passed.run();
    }
  }

  /** Deletes this client's entry, after it has passed or to stop waiting. */
  public void leave(Runnable then) {
    ephemeral.leave(then);
  }
}
