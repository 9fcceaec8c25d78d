package dev.faultline.program.worker;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.rewrite.GuestRewriter;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One process's copies of static fields of the JDK. */
final class PerProcessJdkStatics {

  private final InterceptorRegistry handlers;
  private final Map<String, @Nullable Object> values = new HashMap<>();
  private final Set<String> initializedClasses = new HashSet<>();

  PerProcessJdkStatics(InterceptorRegistry handlers) {
    this.handlers = handlers;
  }

  @Nullable Object get(String field) throws Throwable {
    Object value = values.get(field);
    if (value != null || values.containsKey(field)) {
      return value;
    }
    Method initial = InterceptorRegistry.FIELDS.get(field);
    if (initial != null) {
      values.put(field, handlers.initialValue(initial));
    } else {
      initializeOwner(field);
      values.putIfAbsent(field, null);
    }
    return values.get(field);
  }

  void put(String field, @Nullable Object value) throws Throwable {
    if (!values.containsKey(field) && !InterceptorRegistry.FIELDS.containsKey(field)) {
      initializeOwner(field);
    }
    values.put(field, value);
  }

  private void initializeOwner(String field) throws Throwable {
    String owner = field.substring(0, field.lastIndexOf('.'));
    if (initializedClasses.add(owner)) {
      MethodHandle initializer =
          RealMachineAccess.call(() ->
              JdkInternals.trustedLookup()
                  .findStatic(
                      Class.forName(owner),
                      GuestRewriter.INITIALIZER,
                      MethodType.methodType(void.class)));
      initializer.invokeExact();
    }
  }
}
