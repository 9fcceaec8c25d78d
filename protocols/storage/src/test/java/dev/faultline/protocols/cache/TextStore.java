package dev.faultline.protocols.cache;

import dev.faultline.protocols.kit.RequestId;
import dev.faultline.protocols.replicated.Session;
import dev.faultline.values.NodeId;
import java.util.Optional;

/** A store for tests. The operation "k1" reads a key, and "k1=a" writes it. */
final class TextStore implements BackingStoreAdapter {
  int comparisons;

  @Override
  public Optional<String> keyRead(Object operation) {
    return Optional.of((String) operation).filter(text -> !text.contains("="));
  }

  @Override
  public Optional<String> keyWritten(Object operation) {
    return Optional.of((String) operation)
        .filter(text -> text.contains("="))
        .map(text -> text.substring(0, text.indexOf('=')));
  }

  @Override
  public Object initialResult(String key) {
    return "initial";
  }

  @Override
  public boolean tookEffect(Object result) {
    return result.equals("ok");
  }

  @Override
  public Optional<Object> resultAfter(Object write) {
    return Optional.of(((String) write).replaceFirst(".*=", ""));
  }

  @Override
  public boolean reflects(Object result, Object write) {
    comparisons++;
    return resultAfter(write).equals(Optional.of(result));
  }

  @Override
  public long bytes(Object result) {
    return 1;
  }

  static RequestId id(long number) {
    return new RequestId(new Session(NodeId.of("c1"), 0), number);
  }

  static CachedValue value(String text, long source) {
    return new CachedValue(text, Optional.of(id(source)), 1_000_000_000, 1);
  }
}
