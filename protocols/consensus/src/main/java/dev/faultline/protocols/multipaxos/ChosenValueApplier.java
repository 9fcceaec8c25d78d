package dev.faultline.protocols.multipaxos;

import dev.faultline.node.Context;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.Executed;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.InstalledSnapshot;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.MembersChosen;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.MembersGovern;
import dev.faultline.protocols.multipaxos.MultiPaxosFact.TookSnapshot;
import dev.faultline.protocols.replicated.ClientResponder;
import dev.faultline.protocols.replicated.Command;
import dev.faultline.protocols.replicated.Command.NoOp;
import dev.faultline.protocols.replicated.Command.OpenSession;
import dev.faultline.protocols.replicated.Command.Own;
import dev.faultline.protocols.replicated.Command.Write;
import dev.faultline.protocols.replicated.Configuration;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.protocols.replicated.Sessions;

/** Applies chosen values to the state machine in slot order (Paxos Made Simple, section 3). */
record ChosenValueApplier(
    Context<MultiPaxosMessage> context,
    Storage storage,
    Configurations configurations,
    Sessions machine,
    ServerState state,
    ClientResponder<MultiPaxosMessage> responder,
    int snapshotEvery) {

  /** Rebuilds the state machine after a restart, from the snapshot and the chosen slots on disk. */
  void recover() {
    restore(storage.snapshot());
    SlotLog slots = storage.slots();
    for (long slot = slots.first(); slot <= slots.chosen(); slot++) {
      apply(slot, slots.chosenAt(slot));
    }
  }

  /** Applies the chosen value of the next slot, and takes a snapshot if one is due. */
  void execute(long slot, Command value) {
    apply(slot, value);
    if (startsNewestConfiguration(slot + 1)) {
      storage.persistChosen();
    }
    if (snapshotEvery > 0 && slot - storage.snapshot().slot() >= snapshotEvery) {
      Snapshot snapshot =
          new Snapshot(slot, configurations.governing(slot + 1), machine.snapshot());
      storage.startFrom(snapshot);
      context.report(new TookSnapshot(slot, snapshot.digest()));
    }
  }

  private boolean startsNewestConfiguration(long slot) {
    return slot == configurations.newestFrom();
  }

  private void apply(long slot, Command value) {
    context.report(new Executed(slot, value));
    switch (value) {
      case NoOp noOp -> {}
      case OpenSession opening -> {
        Session session = machine.open(slot, opening);
        if (isOwnProposal(slot)) {
          responder.opened(opening, session);
        }
      }
      case Own own -> machine.execute(own.operation());
      case Write write -> {
        Sessions.Executed executed = machine.apply(slot, write);
        if (isOwnProposal(slot)) {
          responder.executed(write, executed);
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
                configurations.quorumCoverFrom(slot + 1)));
      }
    }
    if (startsNewestConfiguration(slot + 1)) {
      context.report(
          new MembersGovern(
              slot,
              configurations.serversFrom(slot + 1),
              configurations.quorumCoverFrom(slot + 1)));
    }
  }

  private boolean isOwnProposal(long slot) {
    Acceptance held = storage.slots().at(slot);
    return held != null && state.leadsUnder(held.ballot());
  }

  /** Installs a snapshot from a server that is further ahead. */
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
