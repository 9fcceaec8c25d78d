package dev.faultline.program.rewrite;

import static org.objectweb.asm.Opcodes.H_INVOKESTATIC;
import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import dev.faultline.program.bridge.BytecodeAdvice;
import dev.faultline.program.bridge.ClockAdvice;
import dev.faultline.program.bridge.DirtySectors;
import dev.faultline.program.bridge.GeneratedClassAdvice;
import dev.faultline.program.bridge.MemoryAdvice;
import dev.faultline.program.bridge.ModuleAdvice;
import dev.faultline.program.bridge.ObjectIdentityAdvice;
import dev.faultline.program.bridge.OriginalModifiers;
import dev.faultline.program.bridge.ReflectionAdvice;
import dev.faultline.program.bridge.StackTraceAdvice;
import dev.faultline.program.bridge.ThreadAdvice;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Inserts the calls of the methods that have {@link BytecodeAdvice}. */
final class AdviceWeaver {

  private static final List<Method> ADVICE =
      AnnotatedMethodIndex.methodsOf(
          ClockAdvice.class,
          MemoryAdvice.class,
          ModuleAdvice.class,
          OriginalModifiers.class,
          StackTraceAdvice.class,
          DirtySectors.class,
          GeneratedClassAdvice.class,
          ObjectIdentityAdvice.class,
          ReflectionAdvice.class,
          ThreadAdvice.class);

  /** The code that implements virtual threads, and so has to see them instead of their facades. */
  private static final Pattern THREAD_INTERNALS =
      Pattern.compile(
          "java/lang/(VirtualThread|System|Object|ScopedValue|StackStreamFactory)[.$].*"
              + "|java/lang/Thread\\.(?!<init>|activeCount|enumerate).*"
              + "|java/util/concurrent/locks/LockSupport\\.(?!unpark).*"
              + "|jdk/internal/(vm|misc)/(?!InnocuousThread).*");

  private static final Set<String> THREAD_CALLS = Set.of("currentThread", "park", "unpark");

  private final AnnotatedMethodIndex before =
      new AnnotatedMethodIndex(ADVICE, BytecodeAdvice.class, BytecodeAdvice::before);
  private final AnnotatedMethodIndex after =
      new AnnotatedMethodIndex(ADVICE, BytecodeAdvice.class, BytecodeAdvice::after);
  private final AnnotatedMethodIndex insteadOf =
      new AnnotatedMethodIndex(ADVICE, BytecodeAdvice.class, BytecodeAdvice::insteadOf);

  void weaveBody(String owner, MethodNode method) {
    List<Type> parameters = BytecodeHelpers.parameters(owner, method);
    before
        .match(owner, method.name, declared -> BytecodeHelpers.isPrefix(declared, parameters))
        .ifPresent(advice -> method.instructions.insert(call(advice, parameters, 0)));
    int results = method.desc.endsWith(")V") ? 0 : 1;
    after
        .match(
            owner,
            method.name,
            declared ->
                BytecodeHelpers.isPrefix(declared.subList(results, declared.size()), parameters))
        .ifPresent(advice ->
            BytecodeHelpers.returns(method)
                .forEach(each ->
                    method.instructions.insertBefore(each, call(advice, parameters, results))));
  }

  private static InsnList call(Method advice, List<Type> parameters, int onStack) {
    InsnList code =
        BytecodeHelpers.load(parameters.subList(0, advice.getParameterCount() - onStack));
    code.add(BytecodeHelpers.call(advice));
    return code;
  }

  /** Redirects calls and method references; returns whether there were any. */
  boolean redirectCalls(String owner, MethodNode method) {
    boolean changed = false;
    for (AbstractInsnNode each : method.instructions.toArray()) {
      if (each instanceof MethodInsnNode call
          && !(THREAD_CALLS.contains(call.name)
              && THREAD_INTERNALS.matcher(owner + "." + method.name).matches())) {
        Optional<MethodInsnNode> advice =
            replacement(call.owner, call.name, call.desc, call.getOpcode() == INVOKESTATIC);
        advice.ifPresent(other -> method.instructions.set(call, other));
        changed |= advice.isPresent();
      } else if (each instanceof InvokeDynamicInsnNode dynamic) {
        changed |= redirectReferences(dynamic.bsmArgs);
      }
    }
    return changed;
  }

  private boolean redirectReferences(Object[] arguments) {
    boolean changed = false;
    for (int i = 0; i < arguments.length; i++) {
      if (arguments[i] instanceof Handle handle && handle.getTag() == H_INVOKESTATIC) {
        MethodInsnNode advice =
            replacement(handle.getOwner(), handle.getName(), handle.getDesc(), true).orElse(null);
        if (advice != null) {
          arguments[i] = new Handle(H_INVOKESTATIC, advice.owner, advice.name, advice.desc, false);
          changed = true;
        }
      }
    }
    return changed;
  }

  private Optional<MethodInsnNode> replacement(
      String owner, String name, String descriptor, boolean isStatic) {
    // In a subclass of Thread, an unqualified call names the subclass.
    boolean isCurrentThread =
        isStatic && name.equals("currentThread") && descriptor.equals("()Ljava/lang/Thread;");
    return insteadOf
        .match(
            isCurrentThread ? "java/lang/Thread" : owner,
            name,
            declared -> declared.size() == Type.getArgumentCount(descriptor) + (isStatic ? 0 : 1))
        .map(BytecodeHelpers::call);
  }

  Stream<String> unmatched() {
    return Stream.of(before, after, insteadOf).flatMap(each -> each.unmatched().stream());
  }
}
