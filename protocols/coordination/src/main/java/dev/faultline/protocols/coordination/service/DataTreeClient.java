package dev.faultline.protocols.coordination.service;

import static java.util.Objects.requireNonNull;

import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.node.Timer;
import dev.faultline.protocols.client.MultiStepClient;
import dev.faultline.protocols.client.MultiStepOperation;
import dev.faultline.protocols.coordination.Connection;
import dev.faultline.protocols.coordination.CoordinationMessage;
import dev.faultline.protocols.coordination.CoordinationRules;
import dev.faultline.protocols.coordination.Ensemble;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Request;
import dev.faultline.protocols.coordination.Response;
import dev.faultline.protocols.coordination.Watch;
import dev.faultline.protocols.coordination.recipes.Barrier;
import dev.faultline.protocols.coordination.recipes.GroupMembershipRecipe;
import dev.faultline.protocols.coordination.service.TreeOperation.Await;
import dev.faultline.protocols.coordination.service.TreeOperation.Children;
import dev.faultline.protocols.coordination.service.TreeOperation.Create;
import dev.faultline.protocols.coordination.service.TreeOperation.Delete;
import dev.faultline.protocols.coordination.service.TreeOperation.Elect;
import dev.faultline.protocols.coordination.service.TreeOperation.GetData;
import dev.faultline.protocols.coordination.service.TreeOperation.Join;
import dev.faultline.protocols.coordination.service.TreeOperation.Leave;
import dev.faultline.protocols.coordination.service.TreeOperation.Members;
import dev.faultline.protocols.coordination.service.TreeOperation.SetData;
import dev.faultline.protocols.coordination.service.TreeOperation.SetDataIf;
import dev.faultline.protocols.coordination.service.TreeOperation.WatchChildren;
import dev.faultline.protocols.coordination.service.TreeOperation.WatchEntry;
import dev.faultline.protocols.coordination.service.TreeResult.Answered;
import dev.faultline.protocols.coordination.service.TreeResult.Done;
import dev.faultline.protocols.coordination.service.TreeResult.Group;
import dev.faultline.protocols.replicated.Lease;
import dev.faultline.servicelevel.OperationLabels;
import dev.faultline.values.Drift;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A client of the service {@code tree}, with one session at a time. */
public final class DataTreeClient
    extends MultiStepClient<CoordinationMessage, TreeOperation, TreeResult> {
  static final EntryPath GROUPS = EntryPath.RECIPES.child("groups");

  private final Context<CoordinationMessage> context;
  private final CoordinationRules rules;
  private final Connection connection;
  private final Duration safeLease;
  private final Timer work;

  /** The membership in each group, by group name; never iterated. */
  private final Map<String, GroupMembershipRecipe> groups = new HashMap<>();

  /** The responses to reads, if the rules allow caching them; never iterated. */
  private final Map<Watch, Response> cache = new HashMap<>();

  private @Nullable ElectionAttempt election;
  private @Nullable Barrier barrier;

  public DataTreeClient(Context<CoordinationMessage> context, Ensemble ensemble, Drift clockError) {
    super(context);
    this.context = context;
    rules = ensemble.rules();
    connection = ensemble.connect(context);
    safeLease = Lease.length(ensemble.config().lease(), clockError);
    work = context.timer("work", () -> requireNonNull(election).workIsDone());
  }

  @Override
  protected void reportErrorsTo(OperationLabels labels) {
    connection.reportErrorsTo(labels);
  }

  @Override
  protected void run(TreeOperation operation, MultiStepOperation<TreeResult> running) {
    Consumer<Response> answer = response -> running.succeed(new Answered(response));
    switch (operation) {
      case Create create -> connection.call(request(create), answer);
      case SetData set ->
          connection.call(new Request.Update(set.path(), set.data(), set.version()), answer);
      case SetDataIf set -> run(set.asSetData(), running);
      case Delete(EntryPath path) -> connection.call(new Request.Delete(path), answer);
      case GetData(EntryPath path) -> read(Watch.entry(path), answer);
      case Children(EntryPath path) -> read(Watch.children(path), answer);
      case WatchEntry(EntryPath path) -> watch(Watch.entry(path), answer);
      case WatchChildren(EntryPath path) -> watch(Watch.children(path), answer);
      case Elect elect -> {
        election = new ElectionAttempt(context, connection, rules, safeLease, work, elect, running);
        election.begin();
      }
      case Await await -> await(await, running);
      case Join(String group) -> presence(group).want(true, () -> running.succeed(new Done()));
      case Leave(String group) -> presence(group).want(false, () -> running.succeed(new Done()));
      case Members(String group) ->
          GroupMembershipRecipe.members(
              connection, GROUPS.child(group), members -> running.succeed(new Group(members)));
    }
  }

  private void read(Watch at, Consumer<Response> answer) {
    if (!rules.cachesReads()) {
      connection.call(new Request.Look(at, false), answer);
    } else if (cache.containsKey(at)) {
      answer.accept(cache.get(at));
    } else {
      watch(
          at,
          response -> {
            cache.put(at, response);
            answer.accept(response);
          });
    }
  }

  private void watch(Watch at, Consumer<Response> answer) {
    connection.watch(at, answer, () -> cache.remove(at));
  }

  private static Request request(Create create) {
    return new Request.Create(
        create.path(),
        create.data().orElse(""),
        create.ephemeral().orElse(false),
        create.sequential().orElse(false));
  }

  private void await(Await await, MultiStepOperation<TreeResult> running) {
    Runnable leave = () -> requireNonNull(barrier).leave(running::end);
    barrier =
        new Barrier(
            context,
            connection,
            await.barrier(),
            await.parties(),
            () -> {
              running.answer(new Outcome.Ok<>(new Done()));
              leave.run();
            });
    running.whenGivenUp(leave);
    barrier.arrive();
  }

  private GroupMembershipRecipe presence(String group) {
    return groups.computeIfAbsent(
        group, name -> new GroupMembershipRecipe(connection, GROUPS.child(name)));
  }

  @Override
  public void start() {
    connection.start();
  }

  @Override
  public void receive(NodeId from, CoordinationMessage message) {
    connection.receive(from, message);
  }

  @Override
  public Record view() {
    return connection.view();
  }
}
