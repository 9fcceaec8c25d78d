import dev.faultline.protocols.kit.CheckedProperty;
import dev.faultline.protocols.kit.PropertyChecker;
import dev.faultline.trace.Fact;
import dev.faultline.values.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

final class AppliedOnce extends PropertyChecker {
  record Applied(String request, long version) implements Fact {}

  private final CheckedProperty once = property("store/applied-once", "A retry must not take effect again.");
  private final Map<String, Long> versions = new TreeMap<>();

  AppliedOnce() {
    super(List.of(Applied.class));
  }

  @Override protected void check(Fact fact, NodeId node) {
    if (fact instanceof Applied(String request, long version)) {
      long first = versions.computeIfAbsent(request, unseen -> version);
      once.require(first == version, () -> request + " created the versions " + first + " and " + version);
    }
  }
}
