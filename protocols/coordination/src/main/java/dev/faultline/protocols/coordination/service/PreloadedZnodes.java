package dev.faultline.protocols.coordination.service;

import dev.faultline.protocols.coordination.CoordinationFact.EntryCreated;
import dev.faultline.protocols.coordination.EntryPath;
import dev.faultline.protocols.coordination.Response.Listed;
import dev.faultline.protocols.coordination.Response.Reason;
import dev.faultline.protocols.coordination.Response.Refused;
import dev.faultline.protocols.coordination.service.TreeResult.Answered;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The entries {@code /k1} to {@code /k<count>}, which exist before the first change. */
record PreloadedZnodes(int count) {
  private static final Pattern PATH = Pattern.compile("/k[1-9][0-9]{0,8}");

  /** Infers the count from the entries that were used although they had not been created. */
  static PreloadedZnodes infer(List<AppliedTreeChange> changes, List<DataTreeOperationSpec> calls) {
    Set<EntryPath> created = new HashSet<>();
    int count = 0;
    for (AppliedTreeChange change : changes) {
      EntryPath existing = change.path().orElse(EntryPath.ROOT);
      if (change.step() instanceof EntryCreated) {
        created.add(existing);
        existing = existing.parent();
      }
      count = Math.max(count, created.contains(existing) ? 0 : number(existing));
    }
    return new PreloadedZnodes(
        calls.stream()
            .flatMap(PreloadedZnodes::seenBy)
            .filter(path -> !created.contains(path))
            .mapToInt(PreloadedZnodes::number)
            .reduce(count, Math::max));
  }

  private static Stream<EntryPath> seenBy(DataTreeOperationSpec call) {
    return switch (call.result()) {
      case Answered(Listed listed) when call.path().isRoot() ->
          listed.children().stream().map(child -> EntryPath.ROOT.child(child.name()));
      case Answered(Refused refused) when refused.reason() == Reason.NO_ENTRY -> Stream.empty();
      default -> call.isWrite() ? Stream.empty() : Stream.of(call.path());
    };
  }

  private static int number(EntryPath path) {
    return PATH.matcher(path.text()).matches() ? Integer.parseInt(path.text().substring(2)) : 0;
  }

  boolean contains(EntryPath path) {
    int number = number(path);
    return number > 0 && number <= count;
  }

  Stream<EntryPath> paths() {
    return IntStream.rangeClosed(1, count).mapToObj(number -> new EntryPath("/k" + number));
  }
}
