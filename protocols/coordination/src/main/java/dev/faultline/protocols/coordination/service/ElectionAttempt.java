package dev.faultline.protocols.coordination.service;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.MultiStepOperation;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationFact.ActedAsLeader;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response.Made;
import dev.faultline.protocols.coordination.recipes.Contender;
import dev.faultline.protocols.coordination.service.TreeResult.Deposed;
import dev.faultline.protocols.coordination.service.TreeResult.Led;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** One election: the client queues, acts as leader before and after its work, and resigns. */
final class ElectionAttempt implements Contender.Listener {
  static final EntryPath ELECTIONS = EntryPath.RECIPES.child("elections");

  private final Context<?> context;
  private final BooleanSupplier mayLead;
  private final Timer work;
  private final Duration length;
  private final MultiStepOperation<TreeResult> operation;
  private final EntryPath line;
  private final Contender contender;
  private long epoch;

  /**
   * A session cannot expire within {@code safeLease} of its last renewal. The timer {@code work}
   * must call {@link #workIsDone}.
   */
  ElectionAttempt(
      Context<?> context,
      Connection connection,
      CoordinationRules rules,
      Duration safeLease,
      Timer work,
      TreeOperation.Elect elect,
      MultiStepOperation<TreeResult> operation) {
    this.context = context;
    this.mayLead = () -> rules.mayLead(connection.isRenewedWithin(safeLease));
    this.work = work;
    this.length = elect.work();
    this.operation = operation;
    this.line = ELECTIONS.child(elect.election());
    this.contender = new Contender(context, connection, rules, line, this);
  }

  void begin() {
    operation.whenGivenUp(this::resign);
    contender.stand();
  }

  @Override
  public void cameFirst(Made entry) {
    epoch = entry.revision();
    if (actAsLeader()) {
      work.restart(length);
    } else {
      deposed();
    }
  }

  void workIsDone() {
    end(actAsLeader() ? new Led(epoch) : new Deposed(epoch));
  }

  private boolean actAsLeader() {
    boolean may = mayLead.getAsBoolean();
    if (may) {
      context.report(new ActedAsLeader(line, epoch));
    }
    return may;
  }

  @Override
  public void deposed() {
    end(new Deposed(epoch));
  }

  private void end(TreeResult result) {
    operation.answer(new Outcome.Ok<>(result));
    resign();
  }

  private void resign() {
    work.cancel();
    contender.leave(operation::end);
  }
}
