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
 * Waits until so many clients are there at once: the way into ZooKeeper's recipe "Double Barriers".
 * Whoever finds enough makes the entry {@code ready}, which the others watch. It stays, so that
 * those who come later pass at once.
 */
public final class Barrier {
  /** Below it is an entry for each barrier. */
  public static final EntryPath ALL = EntryPath.RECIPES.child("barriers");

  private final Context<?> context;
  private final Connection connection;
  private final EntryPath barrier;
  private final int parties;
  private final Runnable passed;
  private final Place place;

  /**
   * @param parties how many clients it takes; those who name another number are at another barrier
   */
  public Barrier(
      Context<?> context, Connection connection, String name, int parties, Runnable passed) {
    this.context = context;
    this.connection = connection;
    this.barrier = ALL.child(name + "-for-" + parties);
    this.parties = parties;
    this.passed = passed;
    this.place = new Place(connection);
  }

  /** Below it stand those who wait at a barrier. */
  public static EntryPath waitingAt(EntryPath barrier) {
    return barrier.child("waiting");
  }

  /** Takes a place among those who wait. */
  public void arrive() {
    if (!place.isLeft()) {
      place.take(waitingAt(barrier), made -> count(), () -> {});
    }
  }

  /** A client that crashed and came back has two entries for a while, and counts once. */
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
    if (!place.isLeft()) {
      connection.watch(Watch.entry(ready()), this::await, this::watch);
    }
  }

  /** One whose session has ended is no longer counted, and arrives again. */
  private void await(Response ready) {
    if (ready instanceof Found) {
      pass();
    } else if (!place.isTaken()) {
      arrive();
    }
  }

  private EntryPath ready() {
    return barrier.child("ready");
  }

  private void pass() {
    if (!place.isLeft()) {
      context.report(new PassedBarrier(barrier, parties));
      passed.run();
    }
  }

  /** Goes on, or waits no more. */
  public void leave(Runnable then) {
    place.leave(then);
  }
}
