package dev.faultline.servicelevel;

import dev.faultline.figures.MetricSubject;
import dev.faultline.history.Counted;
import dev.faultline.history.LedgerEntry;
import dev.faultline.history.OperationClass;
import dev.faultline.history.Outcome;
import dev.faultline.network.Locality;
import dev.faultline.service.CustomOperation;
import dev.faultline.service.Service;
import dev.faultline.values.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Encodes the subjects and the failure of each operation as two numbers. */
public final class OperationDictionary {
  /** Further subjects of each kind are grouped into one. */
  public static final int MAX_SUBJECTS = 10_000;

  /** The name of the subject, and of the error, into which those beyond the limit are grouped. */
  public static final String OTHERS = "(others)";

  static final int SUCCESS = 0;

  private static final int MAX_ERRORS = 100;

  /**
   * The attributes that the subjects of an operation follow from.
   *
   * @param kind see {@link #kindKey}
   */
  record Attributes(Object kind, Locality client, List<MetricSubject> parts) {}

  /**
   * How an operation was lost.
   *
   * @param wasSent whether it reached the system, and did not only wait for its client
   * @param wasCutOff whether the end of the load or of the run ended it
   */
  record Loss(FailureReason reason, boolean wasSent, boolean wasCutOff) {}

  private final List<Service.Kind> kinds;
  private final Function<NodeId, Locality> localities;
  private final List<Attributes> attributes = new ArrayList<>();
  private final List<Loss> losses = new ArrayList<>();

  // None of these is iterated.
  private final Map<Attributes, Integer> attributeCodes = new HashMap<>();
  private final Map<Loss, Integer> lossCodes = new HashMap<>();
  private final Map<String, Set<MetricSubject>> subjectsByKind = new HashMap<>();
  private final Set<String> errors = new HashSet<>();

  private boolean groupsSubjects;

  public OperationDictionary(List<Service.Kind> kinds, Function<NodeId, Locality> localities) {
    this.kinds = kinds;
    this.localities = localities;
  }

  /** Returns a dictionary for operations of an unknown service, whose clients have no location. */
  public static OperationDictionary plain() {
    return new OperationDictionary(List.of(), client -> Locality.NOWHERE);
  }

  /** Returns what tells an operation's kind: its class, or its name if it is custom. */
  static Object kindKey(Record operation) {
    return operation instanceof CustomOperation custom ? custom.name() : operation.getClass();
  }

  int encodeAttributes(Object kind, NodeId node, List<MetricSubject> parts) {
    Locality client = localities.apply(node);
    Integer known = attributeCodes.get(new Attributes(kind, client, parts));
    if (known != null) {
      return known;
    }
    List<MetricSubject> admitted = parts.stream().map(this::admitted).toList();
    return encode(new Attributes(kind, client, admitted), attributeCodes, attributes);
  }

  /** Returns the code of the same attributes with one more part. */
  int withPart(int code, MetricSubject part) {
    Attributes known = attributes.get(code);
    List<MetricSubject> parts = Stream.concat(known.parts().stream(), Stream.of(part)).toList();
    return encode(new Attributes(known.kind(), known.client(), parts), attributeCodes, attributes);
  }

  Locality locality(NodeId client) {
    return localities.apply(client);
  }

  private MetricSubject admitted(MetricSubject part) {
    Set<MetricSubject> known = subjectsByKind.computeIfAbsent(part.kind(), kind -> new HashSet<>());
    if (known.size() < MAX_SUBJECTS) {
      known.add(part);
    } else if (!known.contains(part)) {
      groupsSubjects = true;
      return MetricSubject.of(part.kind(), OTHERS);
    }
    return part;
  }

  /** Returns a number above {@link #SUCCESS}. */
  int encodeLoss(LedgerEntry entry, boolean wasSent, Optional<String> label) {
    Optional<String> error = label.or(() -> errorOf(entry)).map(this::admitted);
    Loss loss =
        new Loss(new FailureReason(entry.type(), error), wasSent, entry.cutOffAfter().isPresent());
    return 1 + encode(loss, lossCodes, losses);
  }

  private static Optional<String> errorOf(LedgerEntry entry) {
    return switch (entry.operation().outcome()) {
      case Outcome.Failed<?>(String why) when entry.type() == OperationClass.FAILED ->
          Optional.ofNullable(why).filter(text -> !text.isBlank());
      case Outcome.Ok<?>(Counted result) when entry.cutOffAfter().isEmpty() ->
          Optional.of(result.countedAs());
      default -> Optional.empty();
    };
  }

  private String admitted(String error) {
    if (errors.size() < MAX_ERRORS) {
      errors.add(error);
    }
    return errors.contains(error) ? error : OTHERS;
  }

  private static <T> int encode(T value, Map<T, Integer> codes, List<T> values) {
    int code = codes.computeIfAbsent(value, added -> values.size());
    if (code == values.size()) {
      values.add(value);
    }
    return code;
  }

  /** Returns all attributes, by their code. */
  List<Attributes> attributes() {
    return attributes;
  }

  Loss loss(int code) {
    return losses.get(code - 1);
  }

  Optional<Service.Kind> kindOf(Attributes operation) {
    return kinds.stream()
        .filter(kind ->
            operation.kind() instanceof Class<?> type
                ? kind.type().isAssignableFrom(type)
                : kind.name().equals(operation.kind()))
        .findFirst();
  }

  boolean groupsSubjects() {
    return groupsSubjects;
  }
}
