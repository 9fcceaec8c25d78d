package dev.faultline.program.system;

import dev.faultline.check.Validation.Judgement;
import dev.faultline.check.Verdict;
import dev.faultline.check.Violation;
import dev.faultline.check.ViolationMessage;
import dev.faultline.history.Operation;
import dev.faultline.history.Outcome;
import dev.faultline.node.Context;
import dev.faultline.program.config.FinalCheckConfig;
import dev.faultline.program.wire.FinalCheckRequest;
import dev.faultline.program.wire.FinalCheckResult;
import dev.faultline.program.wire.Packet;
import dev.faultline.service.CustomOperation;
import dev.faultline.simulation.capability.FinalChecker;
import dev.faultline.values.Durations;
import dev.faultline.workload.Client;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs the user's final check as a guest, and judges how it ended. */
record ProgramFinalChecker(ProgramDeployment deployment, FinalCheckConfig config)
    implements FinalChecker<Packet> {

  /** How long the last attempt may go on after {@code within}. */
  private static final Duration GRACE = Duration.ofMinutes(1);

  /** The stack has the whole message. */
  private static final int MAX_MESSAGE_LENGTH = 300;

  private static final int MAX_CITED_OPERATIONS = 2;
  private static final Pattern WORD_SEPARATOR = Pattern.compile("[^\\w-]+");

  /** Matches an innermost list, set or map that is empty or has a value that varies. */
  private static final Pattern COLLECTION =
      Pattern.compile("[\\[{](?:[^\\[\\]{}0-9]*+[0-9][^\\[\\]{}]*+)?[\\]}]");

  @Override
  public String name() {
    return FinalCheckConfig.NAME;
  }

  @Override
  public Client<Packet, Object, Object> client(Optional<String> service, Context<Packet> context) {
    return service
        .map(name -> deployment.client(name, context))
        .orElseGet(() -> deployment.node(context));
  }

  @Override
  public Record request(List<Operation> history) {
    return new FinalCheckRequest(
        history.stream().map(ProgramFinalChecker::entry).toList(), config.within().toNanos());
  }

  @SuppressWarnings("unchecked") // Outcomes are immutable.
  private static FinalCheckRequest.Entry entry(Operation operation) {
    return new FinalCheckRequest.Entry(
        operation.client().name(),
        operation.operation(),
        (Outcome<Object>) operation.outcome(),
        operation.invoked(),
        operation.completed());
  }

  @Override
  public Duration timeout() {
    return config.within().plus(GRACE);
  }

  @Override
  public Judgement judge(Outcome<?> outcome, List<Operation> history, long time, long event) {
    if (!(outcome instanceof Outcome.Ok<?>(FinalCheckResult result))) {
      return undecided("it was still running after " + Durations.format(timeout()));
    }
    return switch (result.verdict()) {
      case PASS ->
          new Judgement(
              Verdict.PASS,
              1,
              Optional.of("passed in attempt " + result.attempts()),
              Optional.empty());
      case UNDECIDED -> undecided("its last attempt threw " + shortened(oneLine(result.message())));
      case VIOLATION -> {
        ViolationMessage message = message(result);
        Violation violation =
            new Violation(
                name(),
                "",
                time,
                event,
                List.of(),
                Optional.of(result.stack()),
                true,
                namedIn(result.message(), history));
        yield new Judgement(
            Verdict.VIOLATION,
            1,
            Optional.of(message.text()),
            Optional.of(violation.withMessage(message)));
      }
    };
  }

  /** Returns the first custom operations whose request id is a word of the user's message. */
  private static List<Operation> namedIn(String text, List<Operation> history) {
    Set<String> words = WORD_SEPARATOR.splitAsStream(text).collect(Collectors.toSet());
    return history.stream()
        .filter(each ->
            each.operation() instanceof CustomOperation custom
                && words.contains(custom.requestId()))
        .limit(MAX_CITED_OPERATIONS)
        .toList();
  }

  private static Judgement undecided(String why) {
    return new Judgement(Verdict.UNDECIDED, 0, Optional.of(why), Optional.empty());
  }

  /** Without a message, the place of the assertion in the stack identifies the failure. */
  private static ViolationMessage message(FinalCheckResult result) {
    String text = oneLine(result.message());
    return text.isEmpty()
        ? ViolationMessage.of("the final check threw an AssertionError without a message")
        : ViolationMessage.withSignature("%2$s", "%s", shortened(text), withoutCollections(text));
  }

  /** Collections of ids get shorter while a failure is shrunk, so they must not identify it. */
  static String withoutCollections(String text) {
    String replaced = COLLECTION.matcher(text).replaceAll("0");
    return replaced.equals(text) ? text : withoutCollections(replaced);
  }

  private static String oneLine(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }

  private static String shortened(String text) {
    return text.length() <= MAX_MESSAGE_LENGTH ? text : text.substring(0, MAX_MESSAGE_LENGTH) + "…";
  }
}
