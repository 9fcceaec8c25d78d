package com.example.vr;

import com.example.vr.Message.Request;
import dev.faultline.disk.Disk;
import dev.faultline.protocols.durable.LostWriteException;
import dev.faultline.protocols.kit.DurableState;
import java.util.ArrayList;
import java.util.List;

/**
 * What a replica keeps across crashes: its view, the last view in which it was normal, and its log.
 */
final class Storage {
  sealed interface Change {}

  record Entered(long view) implements Change {}

  record Appended(Request request) implements Change {}

  /** One record, so that a crash cannot leave a view with the log of an earlier one. */
  record Installed(long view, int after, List<Request> suffix) implements Change {}

  private static final String FOUNDER = "founder";
  private static final long NONE = -1;

  private final Disk disk;
  private final DurableState<Change> changes;
  private final List<Request> log = new ArrayList<>();
  private long view = NONE;
  private long lastNormalView = NONE;

  Storage(Disk disk) {
    this.disk = disk;
    this.changes = new DurableState<>(disk, /* compactEvery= */ 0, this::apply, List::of);
  }

  /** Marks an initial member's disk, which would otherwise look like a lost one. */
  static void format(Disk disk) {
    disk.<Boolean>cell(FOUNDER).write(true);
  }

  void load() {
    if (disk.cell(FOUNDER).read().whole().isPresent()) {
      apply(new Installed(0, 0, List.of()));
    }
    try {
      changes.recover();
    } catch (LostWriteException e) {
      throw new IllegalStateException("the disk damaged a synced record", e);
    }
  }

  void write(Change change) {
    changes.append(change);
  }

  void whenDurable(Runnable action) {
    changes.whenDurable(action);
  }

  boolean isBlank() {
    return view == NONE;
  }

  long view() {
    return view;
  }

  long lastNormalView() {
    return lastNormalView;
  }

  int op() {
    return log.size();
  }

  Request request(int op) {
    return log.get(op - 1);
  }

  List<Request> after(int op) {
    return List.copyOf(log.subList(Math.min(op, log.size()), log.size()));
  }

  private void apply(Change change) {
    switch (change) {
      case Entered entered -> view = entered.view();
      case Appended appended -> log.add(appended.request());
      case Installed installed -> {
        view = installed.view();
        lastNormalView = view;
        log.subList(installed.after(), log.size()).clear();
        log.addAll(installed.suffix());
      }
    }
  }
}
