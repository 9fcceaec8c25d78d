package dev.faultline.protocols.coordination.service;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.Errand;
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

/**
 * One candidacy of a client: it stands, acts at the beginning and the end of its time, and resigns.
 */
final class Term implements Contender.Listener {
  private static final EntryPath ELECTIONS = EntryPath.RECIPES.child("elections");

  private final Context<?> context;
  private final BooleanSupplier mayLead;
  private final Timer work;
  private final Duration length;
  private final Errand<TreeResult> errand;
  private final EntryPath line;
  private final Contender contender;
  private long epoch;

  /**
   * @param sure for how long after a renewal the session cannot have ended
   * @param work calls {@link #workIsDone}
   */
  Term(
      Context<?> context,
      Connection connection,
      CoordinationRules rules,
      Duration sure,
      Timer work,
      TreeOperation.Elect elect,
      Errand<TreeResult> errand) {
    this.context = context;
    this.mayLead = () -> rules.mayLead(connection.isRenewedWithin(sure));
    this.work = work;
    this.length = elect.work();
    this.errand = errand;
    this.line = ELECTIONS.child(elect.election());
    this.contender = new Contender(context, connection, rules, line, this);
  }

  void begin() {
    errand.whenGivenUp(this::resign);
    contender.stand();
  }

  @Override
  public void cameFirst(Made entry) {
    epoch = entry.revision();
    if (act()) {
      work.restart(length);
    } else {
      deposed();
    }
  }

  void workIsDone() {
    end(act() ? new Led(epoch) : new Deposed(epoch));
  }

  private boolean act() {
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
    errand.answer(new Outcome.Ok<>(result));
    resign();
  }

  private void resign() {
    work.cancel();
    contender.leave(errand::end);
  }
}
