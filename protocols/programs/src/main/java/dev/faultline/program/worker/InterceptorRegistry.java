package dev.faultline.program.worker;

import dev.faultline.program.bridge.CurrentGuestProcess;
import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.fs.FileAttributeInterceptors;
import dev.faultline.program.fs.FileChannelInterceptors;
import dev.faultline.program.fs.FileStreamInterceptors;
import dev.faultline.program.fs.JavaIoFileInterceptors;
import dev.faultline.program.fs.MmapInterceptors;
import dev.faultline.program.fs.NioFileInterceptors;
import dev.faultline.program.io.FileDescriptorInterceptors;
import dev.faultline.program.io.PollInterceptors;
import dev.faultline.program.io.StandardStreams;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.loader.ClassLoaderInterceptors;
import dev.faultline.program.net.DatagramInterceptors;
import dev.faultline.program.net.DnsInterceptors;
import dev.faultline.program.net.SocketInterceptors;
import dev.faultline.program.runtime.AssertStatementInterceptors;
import dev.faultline.program.runtime.EnvironmentInterceptors;
import dev.faultline.program.runtime.FlightRecorderInterceptors;
import dev.faultline.program.runtime.JmxInterceptors;
import dev.faultline.program.runtime.MemoryInterceptors;
import dev.faultline.program.runtime.NativeCodeInterceptors;
import dev.faultline.program.runtime.ProcessLifecycle;
import dev.faultline.program.runtime.ProcessTableInterceptors;
import dev.faultline.program.runtime.RandomInterceptors;
import dev.faultline.program.runtime.SignalInterceptors;
import dev.faultline.program.runtime.ThreadInterceptors;
import dev.faultline.program.runtime.ThreadMxBeanInterceptors;
import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The handlers of the JDK's methods and static fields, in the order by which rewritten code numbers
 * them.
 */
final class InterceptorRegistry {

  private static final List<Class<?>> CLASSES =
      List.of(
          FileAttributeInterceptors.class,
          FileChannelInterceptors.class,
          JavaIoFileInterceptors.class,
          MmapInterceptors.class,
          NioFileInterceptors.class,
          FileStreamInterceptors.class,
          FileDescriptorInterceptors.class,
          EnvironmentInterceptors.class,
          AssertStatementInterceptors.class,
          ProcessLifecycle.class,
          ClassLoaderInterceptors.class,
          JmxInterceptors.class,
          MemoryInterceptors.class,
          SignalInterceptors.class,
          NativeCodeInterceptors.class,
          FlightRecorderInterceptors.class,
          ProcessTableInterceptors.class,
          ThreadMxBeanInterceptors.class,
          DatagramInterceptors.class,
          DnsInterceptors.class,
          PollInterceptors.class,
          RandomInterceptors.class,
          SocketInterceptors.class,
          StandardStreams.class,
          ThreadInterceptors.class);

  static final List<Method> CALLS =
      annotated(InterceptsJdkMethod.class).sorted(Comparator.comparing(Method::toString)).toList();

  static final Map<String, Method> FIELDS =
      annotated(PerProcessStatic.class)
          .flatMap(method ->
              Stream.of(method.getAnnotation(PerProcessStatic.class).value())
                  .map(field -> Map.entry(field, method)))
          .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));

  /** Created on first use, because each costs a generated class. */
  private static final @Nullable MethodHandle[] INVOKERS = new MethodHandle[CALLS.size()];

  private final Map<Class<?>, Object> instances = new HashMap<>();
  private final Object[] receivers;

  /** Binds the handlers to the objects of one process: one of each class. */
  InterceptorRegistry(Object... objects) {
    Stream.of(objects).forEach(each -> instances.put(each.getClass(), each));
    this.receivers = CALLS.stream().map(this::receiver).toArray();
  }

  private static Stream<Method> annotated(Class<? extends Annotation> annotation) {
    return CLASSES.stream()
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.isAnnotationPresent(annotation));
  }

  @Nullable Object call(int handler, Object[] arguments) throws Throwable {
    MethodHandle invoker = INVOKERS[handler];
    if (invoker == null) {
      invoker = RealMachineAccess.call(() -> invoker(CALLS.get(handler)));
      INVOKERS[handler] = invoker;
    }
    try {
      return invoker.invokeExact(receivers[handler], arguments);
    } catch (RunOriginalMethodException declined) {
      return CurrentGuestProcess.class;
    }
  }

  private static MethodHandle invoker(Method method) throws IllegalAccessException {
    MethodHandle handle = JdkInternals.trustedLookup().unreflect(method);
    return handle
        .asType(handle.type().generic())
        .asSpreader(Object[].class, method.getParameterCount());
  }

  @Nullable Object initialValue(Method field) throws Throwable {
    field.setAccessible(true);
    try {
      return field.invoke(receiver(field));
    } catch (InvocationTargetException e) {
      throw e.getTargetException();
    }
  }

  private Object receiver(Method method) {
    return Objects.requireNonNull(instances.get(method.getDeclaringClass()));
  }
}
