package dev.faultline.protocols.generals.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.faultline.check.Violation;
import dev.faultline.fault.Effect;
import dev.faultline.fault.FaultAction;
import dev.faultline.fault.Lie;
import dev.faultline.fault.StartCondition;
import dev.faultline.fault.Target;
import dev.faultline.figures.Metric;
import dev.faultline.protocols.generals.AgreementId;
import dev.faultline.protocols.generals.AgreementService;
import dev.faultline.protocols.generals.AgreementService.Attack;
import dev.faultline.protocols.generals.AgreementService.Retreat;
import dev.faultline.protocols.generals.AttackOrRetreat;
import dev.faultline.protocols.generals.ByzantineAgreementRules;
import dev.faultline.protocols.generals.ByzantineGeneral;
import dev.faultline.protocols.generals.GeneralsConfig;
import dev.faultline.protocols.generals.GeneralsConfig.Algorithm;
import dev.faultline.protocols.generals.GeneralsFact.Decided;
import dev.faultline.protocols.generals.GeneralsFact.Learned;
import dev.faultline.protocols.generals.GeneralsFact.Proposed;
import dev.faultline.protocols.generals.GeneralsMessage;
import dev.faultline.protocols.generals.GeneralsMessage.Relay;
import dev.faultline.protocols.generals.Signatures;
import dev.faultline.simulation.Options;
import dev.faultline.simulation.RunSettings;
import dev.faultline.simulation.Simulation;
import dev.faultline.simulation.Tier;
import dev.faultline.testkit.FakeContext;
import dev.faultline.trace.Lied;
import dev.faultline.values.NodeId;
import dev.faultline.workload.PlannedOperation;
import dev.faultline.workload.WorkloadSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single agreements of the real nodes, against chosen traitors. */
@Tag("system")
class GeneralsTest {
  private static final Duration ROUND = GeneralsConfig.DEFAULT.round();

  /** All that one receiver can get from a traitor: no order, either or both, on time or late. */
  private static final List<Function<NodeId, Lie>> BEHAVIOURS =
      List.of(
          to -> Lie.of(Lie.NOTHING, to),
          to -> Lie.of(Lie.ORIGINAL, to),
          to -> Lie.of("opposite", to),
          to -> Lie.of("both", to),
          to -> Lie.of(Lie.ORIGINAL, to).delayed(ROUND.plusMillis(20)),
          to -> Lie.of("opposite", to).delayed(ROUND.plusMillis(20)));

  private record Run(List<String> violated, List<Decided> decisions, List<Lied> lies) {}

  private static NodeId general(int number) {
    return NodeId.of("n" + number);
  }

  private static Effect traitor(int number, List<Lie> lies) {
    return new Effect.Traitor(new Target.Named(List.of(general(number))), lies);
  }

  private static Run run(
      Algorithm algorithm, int generals, int m, Record proposal, Effect... faults) {
    List<NodeId> nodes = Tier.SERVERS.numbered(generals);
    Duration length = ROUND.multipliedBy(m + 2L);
    WorkloadSettings load =
        new WorkloadSettings(
            AgreementService.NAME,
            1,
            Optional.empty(),
            new WorkloadSettings.Keys(1, WorkloadSettings.Popularity.UNIFORM),
            new AgreementService().defaultMix(),
            length);
    RunSettings settings =
        RunSettings.calm(1, length, nodes)
            .with(load)
            .withOperations(
                List.of(new PlannedOperation(Duration.ofMillis(1), NodeId.of("c1"), proposal)));
    List<Decided> decisions = new ArrayList<>();
    List<Lied> lies = new ArrayList<>();
    Simulation simulation =
        new Simulation(
            new GeneralsProtocol()
                .deploy(new GeneralsConfig(algorithm, m, ROUND), nodes, Optional.empty()),
            settings,
            Options.DEFAULT
                .keepGoing(true)
                .observing((fact, node, time, event) -> {
                  if (fact instanceof Decided decided) {
                    decisions.add(decided);
                  } else if (fact instanceof Lied lied) {
                    lies.add(lied);
                  }
                }));
    for (Effect fault : faults) {
      simulation.apply(
          new FaultAction(
              "traitor", new StartCondition.At(Duration.ZERO), Optional.empty(), fault));
    }
    simulation.runUntil(length.minusMillis(1));
    assertThat(decisions).hasSize(generals);
    return new Run(
        simulation.violations().stream().map(Violation::check).toList(), decisions, lies);
  }

  /** Returns every combination of behaviours towards the other lieutenants. */
  private static List<Effect> strategies(int traitor, int generals) {
    List<List<Lie>> all = List.of(List.of());
    for (NodeId to : Tier.SERVERS.numbered(generals).subList(1, generals)) {
      if (!to.equals(general(traitor))) {
        all =
            all.stream()
                .flatMap(lies ->
                    BEHAVIOURS.stream()
                        .map(next ->
                            Stream.concat(lies.stream(), Stream.of(next.apply(to))).toList()))
                .toList();
      }
    }
    return all.stream().map(lies -> traitor(traitor, lies)).toList();
  }

  @ParameterizedTest
  @CsvSource({
    "ORAL, 4, 648, true",
    "SIGNED, 4, 648, true",
    "SIGNED, 3, 96, true",
    "ORAL, 3, 96, false"
  })
  void everyBehaviourOfOneTraitor(Algorithm algorithm, int generals, int cases, boolean holds) {
    List<Run> runs =
        IntStream.rangeClosed(1, generals)
            .boxed()
            .flatMap(traitor -> strategies(traitor, generals).stream())
            .flatMap(fault ->
                Stream.<Record>of(new Attack(), new Retreat())
                    .map(proposal -> run(algorithm, generals, 1, proposal, fault)))
            .toList();

    assertThat(runs).hasSize(cases);
    assertThat(runs.stream().flatMap(run -> run.violated().stream()).distinct().toList())
        .isEqualTo(holds ? List.of() : List.of("generals/validity"));
  }

  @ParameterizedTest
  @CsvSource({
    "ORAL, 2, 0, 1",
    "ORAL, 4, 1, 9",
    "ORAL, 7, 2, 156",
    "ORAL, 10, 3, 3609",
    "SIGNED, 7, 2, 36"
  })
  void withoutTraitorsTheNumberOfMessagesIsAsExpected(
      Algorithm algorithm, int generals, int m, int messages) {
    Run run = run(algorithm, generals, m, new Attack());

    assertThat(run.violated()).isEmpty();
    assertThat(run.decisions().stream().mapToInt(Decided::messages).sum()).isEqualTo(messages);
  }

  @Test
  void twoColludingTraitorsNeedAThirdRound() {
    Effect[] traitors = {
      traitor(1, List.of()), traitor(2, List.of(Lie.of("opposite", general(3))))
    };

    assertThat(run(Algorithm.SIGNED, 4, 1, new Attack(), traitors).violated())
        .containsExactly("generals/agreement");
    assertThat(run(Algorithm.SIGNED, 4, 2, new Attack(), traitors).violated()).isEmpty();
  }

  @Test
  void signingTwiceGainsNoTime() {
    Effect padded = traitor(1, List.of(Lie.of("padded", general(2)).delayed(ROUND)));

    assertThat(run(Algorithm.SIGNED, 3, 1, new Attack(), padded).decisions())
        .extracting(Decided::order)
        .containsOnly(AttackOrRetreat.ATTACK);
  }

  @Test
  void signingAgainAfterAnotherTraitorGainsNoTime() {
    Effect padded = traitor(1, List.of(Lie.of("padded", general(3))));
    assertThat(run(Algorithm.SIGNED, 4, 2, new Attack(), padded, traitor(2, List.of())).decisions())
        .extracting(Decided::order)
        .containsOnly(AttackOrRetreat.ATTACK);
  }

  @Test
  void anOrderThatWasOvertakenByItsRelayIsStillRelayedInTheSecondRound() {
    Signatures signatures = new Signatures(new ByzantineAgreementRules());
    AgreementId id = new AgreementId(NodeId.of("c1"), 0, 1);
    Relay command =
        signatures.sign(new Relay(id, AttackOrRetreat.ATTACK, List.of(), List.of()), general(1));
    FakeContext<GeneralsMessage> context = new FakeContext<>("n2");
    ByzantineGeneral lieutenant =
        new ByzantineGeneral(
            context,
            new GeneralsConfig(Algorithm.SIGNED, 1, ROUND),
            Tier.SERVERS.numbered(4),
            signatures.rules());
    lieutenant.receive(id.client(), new GeneralsMessage.Begin(id));
    lieutenant.receive(general(3), signatures.sign(command, general(3)));
    lieutenant.receive(general(1), command);
    context.runFor(ROUND);
    assertThat(context.takeSent())
        .extracting(FakeContext.Sent::message)
        .containsOnly(signatures.sign(command, general(2)));
  }

  @Test
  void noForgeryHasAValidSignatureOfALoyalGeneral() {
    Signatures signatures = new Signatures(new ByzantineAgreementRules());
    BiFunction<Integer, AttackOrRetreat, Relay> relayed =
        (number, order) -> {
          Relay unsigned =
              new Relay(new AgreementId(NodeId.of("c1"), 0, number), order, List.of(), List.of());
          return signatures.sign(signatures.sign(unsigned, general(1)), general(2));
        };
    Relay attack = relayed.apply(2, AttackOrRetreat.ATTACK);
    List<NodeId> traitors = List.of(general(2));

    new ForgedMessageGenerator(Tier.SERVERS.numbered(4), signatures)
        .byName()
        .forEach((name, forgery) -> {
          forgery.forge(
              relayed.apply(1, AttackOrRetreat.RETREAT), general(2), general(3), traitors);
          assertThat(forgery.forge(attack, general(2), general(3), traitors))
              .as(name)
              .filteredOn(forged -> !forged.equals(attack))
              .isNotEmpty()
              .noneMatch(forged -> signatures.verify((Relay) forged));
        });
  }

  @ParameterizedTest
  @CsvSource({
    "17, 1, expected 2 to 16 generals",
    "4, 3, at most 2 for 4 generals",
    "16, 5, 3999675 messages"
  })
  void sizesAreLimited(int generals, int m, String problem) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> run(Algorithm.ORAL, generals, m, new Attack()))
        .withMessageContaining(problem);
  }

  @Test
  void figuresCountTheMeasuredPeriod() {
    AgreementMetricCollector meter = new AgreementMetricCollector(2, 1, 5);
    for (int time = 0; time <= 5; time++) {
      AgreementId id = new AgreementId(NodeId.of("c1"), 0, time);
      meter.on(new Proposed(id, AttackOrRetreat.ATTACK), id.client(), time);
      meter.on(new Decided(id, AttackOrRetreat.ATTACK, 3), general(1), time);
      if (time != 4) {
        meter.on(new Decided(id, AttackOrRetreat.ATTACK, time), general(2), time);
      }
      meter.on(
          new Learned(id, time < 2 ? AttackOrRetreat.RETREAT : AttackOrRetreat.ATTACK),
          id.client(),
          time);
    }

    List<Metric> figures = meter.metrics();
    assertThat(meter.measure(6).values())
        .containsExactly(
            figures.get(0).exactly(3), figures.get(1).exactly(5), figures.get(2).ratio(1, 4, ""));
  }

  @Test
  void onlyLiesThatChangeAMessageAreReported() {
    Effect fault = traitor(1, List.of(Lie.of("opposite", general(2)), Lie.of(Lie.ORIGINAL)));
    assertThat(run(Algorithm.ORAL, 4, 1, new Attack(), fault).lies())
        .containsExactly(new Lied(general(2), "Relay", "opposite", false));
  }
}
