package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.MembersChosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.MembersGovern;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.protocols.replicated.Answers;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Own;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.Sessions;

/** Gives what was chosen to the state machine, slot by slot (Simple, section 3). */
final class Execution {
  private final Context<MultiPaxosMessage> context;
  private final Storage storage;
  private final Configurations configurations;
  private final Sessions machine;
  private final ServerState state;
  private final Answers<MultiPaxosMessage> answers;
  private final int snapshotEvery;

  Execution(
      Context<MultiPaxosMessage> context,
      Storage storage,
      Configurations configurations,
      Sessions machine,
      ServerState state,
      Answers<MultiPaxosMessage> answers,
      int snapshotEvery) {
    this.context = context;
    this.storage = storage;
    this.configurations = configurations;
    this.machine = machine;
    this.state = state;
    this.answers = answers;
    this.snapshotEvery = snapshotEvery;
  }

  /** A new life goes on from what the disk knows to be chosen. */
  void recover() {
    restore(storage.snapshot());
    SlotLog slots = storage.slots();
    for (long slot = slots.first(); slot <= slots.chosen(); slot++) {
      perform(slot, slots.chosenAt(slot));
    }
  }

  /** What was chosen in the slot after those that were executed. */
  void execute(long slot, Command value) {
    perform(slot, value);
    if (beginsToGovern(slot + 1)) {
      storage.keepChosen();
    }
    if (snapshotEvery > 0 && slot - storage.snapshot().slot() >= snapshotEvery) {
      Snapshot snapshot =
          new Snapshot(slot, configurations.governing(slot + 1), machine.snapshot());
      storage.startFrom(snapshot);
      context.report(new TookSnapshot(slot, snapshot.digest()));
    }
  }

  private boolean beginsToGovern(long slot) {
    return slot == configurations.newestFrom();
  }

  private void perform(long slot, Command value) {
    context.report(new Executed(slot, value));
    switch (value) {
      case NoOp noOp -> {}
      case OpenSession opening -> {
        Session session = machine.open(slot, opening);
        if (isOwn(slot)) {
          answers.opened(opening, session);
        }
      }
      case Own own -> machine.execute(own.operation());
      case Write write -> {
        Sessions.Executed executed = machine.apply(slot, write);
        if (isOwn(slot)) {
          answers.executed(write, executed);
        }
      }
      case Configuration configuration -> {
        long from = configurations.chosen(slot, configuration);
        context.report(
            new MembersChosen(
                slot,
                from,
                configuration,
                configurations.serversFrom(slot + 1),
                configurations.coreFrom(slot + 1)));
      }
    }
    if (beginsToGovern(slot + 1)) {
      context.report(
          new MembersGovern(
              slot, configurations.serversFrom(slot + 1), configurations.coreFrom(slot + 1)));
    }
  }

  /** Did this server, which leads, propose what was chosen? Then it answers the client. */
  private boolean isOwn(long slot) {
    Acceptance held = storage.slots().at(slot);
    return held != null && state.leadsUnder(held.ballot());
  }

  /** Takes over the snapshot of a server that knows more. */
  void install(Snapshot snapshot) {
    storage.startFrom(snapshot);
    restore(snapshot);
    context.report(new InstalledSnapshot(snapshot.slot(), snapshot.digest()));
  }

  private void restore(Snapshot snapshot) {
    if (snapshot.slot() > 0) {
      machine.restore(snapshot.items());
      configurations.restore(snapshot.governing());
    }
  }
}
