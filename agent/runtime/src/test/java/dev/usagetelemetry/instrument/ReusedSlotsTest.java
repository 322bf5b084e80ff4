package dev.usagetelemetry.instrument;

import static net.bytebuddy.jar.asm.Opcodes.ACC_PUBLIC;
import static net.bytebuddy.jar.asm.Opcodes.ACC_SYNTHETIC;
import static net.bytebuddy.jar.asm.Opcodes.ACONST_NULL;
import static net.bytebuddy.jar.asm.Opcodes.ALOAD;
import static net.bytebuddy.jar.asm.Opcodes.ASTORE;
import static net.bytebuddy.jar.asm.Opcodes.ATHROW;
import static net.bytebuddy.jar.asm.Opcodes.DSTORE;
import static net.bytebuddy.jar.asm.Opcodes.FSTORE;
import static net.bytebuddy.jar.asm.Opcodes.F_NEW;
import static net.bytebuddy.jar.asm.Opcodes.GOTO;
import static net.bytebuddy.jar.asm.Opcodes.ICONST_0;
import static net.bytebuddy.jar.asm.Opcodes.IFNE;
import static net.bytebuddy.jar.asm.Opcodes.INVOKESPECIAL;
import static net.bytebuddy.jar.asm.Opcodes.ISTORE;
import static net.bytebuddy.jar.asm.Opcodes.JSR;
import static net.bytebuddy.jar.asm.Opcodes.LSTORE;
import static net.bytebuddy.jar.asm.Opcodes.NEW;
import static net.bytebuddy.jar.asm.Opcodes.POP;
import static net.bytebuddy.jar.asm.Opcodes.RET;
import static net.bytebuddy.jar.asm.Opcodes.RETURN;
import static net.bytebuddy.jar.asm.Opcodes.UNINITIALIZED_THIS;
import static net.bytebuddy.jar.asm.Opcodes.V1_5;
import static net.bytebuddy.jar.asm.Opcodes.V1_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usagetelemetry.model.Hook;
import dev.usagetelemetry.model.Hook.Effect;
import dev.usagetelemetry.model.Hook.Meaning;
import dev.usagetelemetry.model.Hook.Point;
import dev.usagetelemetry.model.Hook.Taken;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs methods that no compiler of Java writes but the JVM accepts, with a hook at their exit. Each
 * is {@code run(String, int, long, byte, char)}, and is called with "text", 2, 3, 4 and 'c'.
 */
public class ReusedSlotsTest { // public for the classes that it weaves

  private static final String RUN = "(Ljava/lang/String;IJBC)V";
  private static final String OBJECT = "java/lang/Object";
  private static final int TEXT = 1;
  private static final int INT = 2;
  private static final int LONG = 3;

  private static final List<String> TAKEN = new ArrayList<>();

  private int version = V1_8;
  private int maxStack = 4;
  private int accessOfRun = ACC_PUBLIC;
  private Consumer<MethodVisitor> beforeSuper = code -> {};
  private Consumer<MethodVisitor> afterSuper = code -> {};

  /** Receives the calls of woven code. */
  public static void signal(@Nullable Object captured, Class<?> host, int hook) {
    TAKEN.add(host.isInstance(captured) ? "this" : String.valueOf(captured));
  }

  @ParameterizedTest
  @CsvSource({"0,this", "1,text", "2,2", "3,3", "4,4", "5,c"})
  void a_parameter_that_a_frame_drops_is_taken_as_it_was_passed(int argument, String value)
      throws Exception {
    assertThat(taken(argument, ReusedSlotsTest::dropAll)).containsExactly(value);
  }

  /** A double in slot 2 or 4 also covers one half of the long, or the byte. */
  @ParameterizedTest
  @CsvSource({"0,0,this", "1,0,text", "3,2,3", "3,4,3", "4,4,4"})
  void a_parameter_whose_slot_gets_another_kind_is_taken_as_it_was_passed(
      int argument, int slot, String value) throws Exception {
    assertThat(taken(argument, code -> store(code, 0.5, DSTORE, slot))).containsExactly(value);
  }

  @Test
  void this_is_copied_even_if_its_slot_has_held_another_object() throws Exception {
    Consumer<MethodVisitor> reuse = code -> store(code, "other", ASTORE, 0);
    assertThat(taken(0, reuse.andThen(ReusedSlotsTest::dropAll))).containsExactly("this");
  }

  @Test
  void a_parameter_that_is_assigned_and_then_dropped_gets_no_hook() throws Exception {
    Consumer<MethodVisitor> assign = code -> store(code, 9L, LSTORE, LONG);
    accessOfRun |= ACC_SYNTHETIC;
    assertThat(taken(LONG, assign)).containsExactly("9");
    assertThat(taken(LONG, assign.andThen(ReusedSlotsTest::dropAll))).isEmpty();
  }

  @Test
  void a_store_that_may_be_another_variable_gives_no_hook_for_an_argument_and_a_copy_of_this()
      throws Exception {
    assertThat(taken(LONG, code -> store(code, 9L, LSTORE, LONG))).isEmpty();
    assertThat(taken(0, code -> store(code, "other", ASTORE, 0))).containsExactly("this");
  }

  /** javac writes this for {@code new StringBuilder(text = "other")}. */
  @Test
  void an_argument_that_the_table_of_variables_shows_may_be_assigned_inside_a_new()
      throws Exception {
    var start = new Label();
    var end = new Label();
    Consumer<MethodVisitor> body =
        code -> {
          code.visitLabel(start);
          code.visitTypeInsn(NEW, OBJECT);
          store(code, "other", ASTORE, TEXT);
          code.visitMethodInsn(INVOKESPECIAL, OBJECT, "<init>", "()V", false);
          code.visitLabel(end);
          code.visitLocalVariable("text", "Ljava/lang/String;", null, start, end, TEXT);
        };
    assertThat(taken(TEXT, body)).containsExactly("other");
  }

  /** R8 writes this for a class without frames. A handler then finds the unfinished object. */
  @Test
  void without_frames_an_unfinished_object_that_reaches_a_handler_is_not_passed_on()
      throws Exception {
    version = V1_5;
    accessOfRun |= ACC_SYNTHETIC;
    var start = new Label();
    var handler = new Label();
    Consumer<MethodVisitor> body =
        code -> {
          code.visitTryCatchBlock(start, handler, handler, null);
          code.visitLabel(start);
          code.visitTypeInsn(NEW, OBJECT);
          code.visitVarInsn(ASTORE, TEXT);
          code.visitVarInsn(ALOAD, TEXT);
          code.visitMethodInsn(INVOKESPECIAL, OBJECT, "<init>", "()V", false);
          fail(code);
          code.visitLabel(handler);
          code.visitInsn(POP);
        };
    assertThat(taken(TEXT, body)).isEmpty();
  }

  @Test
  void null_is_read_from_its_slot_so_that_the_old_value_can_be_collected() throws Exception {
    assertThat(
            taken(
                0,
                code -> {
                  code.visitInsn(ACONST_NULL);
                  code.visitVarInsn(ASTORE, 0);
                }))
        .containsExactly("null");
  }

  @Test
  void an_int_in_the_slot_of_a_byte_or_a_char_throws_nothing_into_the_method() throws Exception {
    accessOfRun |= ACC_SYNTHETIC;
    assertThat(taken(4, code -> store(code, 4097, ISTORE, 5))).containsExactly("1");
    assertThat(taken(5, code -> store(code, -65536 + 'x', ISTORE, 6))).containsExactly("x");
  }

  @Test
  void an_object_whose_constructor_has_not_run_is_not_passed_on() throws Exception {
    assertThat(
            taken(
                TEXT,
                code -> {
                  code.visitTypeInsn(NEW, OBJECT);
                  code.visitVarInsn(ASTORE, TEXT);
                }))
        .isEmpty();
  }

  @Test
  void a_method_may_state_the_largest_stack() throws Exception {
    maxStack = 0xFFFF;
    assertThat(weave(hook("run", LONG), code -> {})).isNotNull();
  }

  @Test
  void a_constructor_may_branch_before_super_and_drop_this_after_it() throws Exception {
    beforeSuper = code -> jumpToFrame(code, UNINITIALIZED_THIS);
    afterSuper = ReusedSlotsTest::dropAll;
    TAKEN.clear();
    var unused = weave(hook("<init>", 0), code -> {}).getConstructor().newInstance();
    assertThat(TAKEN).containsExactly("this");
  }

  @Test
  void without_frames_a_store_counts_if_a_jump_leads_back_to_the_exit() throws Exception {
    version = V1_5;
    var exit = new Label();
    var later = new Label();
    assertThat(
            taken(
                INT,
                code -> {
                  code.visitJumpInsn(GOTO, later);
                  code.visitLabel(exit);
                  code.visitInsn(RETURN);
                  code.visitLabel(later);
                  store(code, 1f, FSTORE, INT);
                  code.visitJumpInsn(GOTO, exit);
                }))
        .containsExactly("2");
  }

  @Test
  void without_frames_a_store_counts_if_a_handler_leads_to_the_exit() throws Exception {
    version = V1_5;
    var start = new Label();
    var handler = new Label();
    assertThat(
            taken(
                INT,
                code -> {
                  code.visitTryCatchBlock(start, handler, handler, null);
                  code.visitLabel(start);
                  store(code, 1f, FSTORE, INT);
                  fail(code);
                  code.visitLabel(handler);
                  code.visitInsn(POP);
                }))
        .containsExactly("2");
  }

  @Test
  void without_frames_a_store_that_reaches_no_exit_costs_no_hook() throws Exception {
    accessOfRun |= ACC_SYNTHETIC;
    version = V1_5;
    var exit = new Label();
    assertThat(
            taken(
                INT,
                code -> {
                  store(code, 16, ISTORE, INT);
                  code.visitLdcInsn(1);
                  code.visitJumpInsn(IFNE, exit);
                  store(code, 1f, FSTORE, INT);
                  fail(code);
                  code.visitLabel(exit);
                }))
        .containsExactly("16");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_return_address_of_a_subroutine_is_no_reference(boolean comesBack) throws Exception {
    version = V1_5;
    var subroutine = new Label();
    assertThat(
            taken(
                TEXT,
                code -> {
                  code.visitJumpInsn(JSR, subroutine);
                  code.visitInsn(RETURN);
                  code.visitLabel(subroutine);
                  code.visitVarInsn(ASTORE, TEXT);
                  if (comesBack) {
                    code.visitVarInsn(RET, TEXT);
                  }
                }))
        .containsExactly("text");
  }

  private static void store(MethodVisitor code, Object constant, int opcode, int slot) {
    code.visitLdcInsn(constant);
    code.visitVarInsn(opcode, slot);
  }

  private static void fail(MethodVisitor code) {
    code.visitInsn(ACONST_NULL);
    code.visitInsn(ATHROW);
  }

  private static void dropAll(MethodVisitor code) {
    jumpToFrame(code);
  }

  private static void jumpToFrame(MethodVisitor code, Object... locals) {
    var target = new Label();
    code.visitInsn(ICONST_0);
    code.visitJumpInsn(IFNE, target);
    code.visitLabel(target);
    code.visitFrame(F_NEW, locals.length, locals, 0, new Object[0]);
  }

  /** Returns what a hook at the exit takes in one call of a method with this body. */
  private List<String> taken(int argument, Consumer<MethodVisitor> body) throws Exception {
    var type = weave(hook("run", argument), body);
    TAKEN.clear();
    type.getMethod("run", String.class, int.class, long.class, byte.class, char.class)
        .invoke(type.getConstructor().newInstance(), "text", 2, 3L, (byte) 4, 'c');
    return TAKEN;
  }

  /** Has the JVM verify the class before and after the weaving, and returns the woven class. */
  private Class<?> weave(Hook hook, Consumer<MethodVisitor> body) {
    var writer = new ClassWriter(0);
    writer.visit(version, ACC_PUBLIC, "Odd", null, OBJECT, null);
    Consumer<MethodVisitor> callSuper =
        code -> {
          code.visitVarInsn(ALOAD, 0);
          code.visitMethodInsn(INVOKESPECIAL, OBJECT, "<init>", "()V", false);
        };
    write(writer, "<init>", "()V", beforeSuper.andThen(callSuper).andThen(afterSuper));
    write(writer, "run", RUN, body);
    var plain = writer.toByteArray();
    var unused = verified(plain);
    var dispatcher = ReusedSlotsTest.class.getName().replace('.', '/');
    var woven =
        new Weaver(dispatcher, any -> 0, new SignalReceiver() {}).weave(plain, List.of(hook));
    return verified(woven == null ? plain : woven);
  }

  private void write(ClassWriter to, String name, String descriptor, Consumer<MethodVisitor> body) {
    var code =
        to.visitMethod(name.equals("run") ? accessOfRun : ACC_PUBLIC, name, descriptor, null, null);
    code.visitCode();
    body.accept(code);
    code.visitInsn(RETURN);
    code.visitMaxs(maxStack, 7);
  }

  private static Class<?> verified(byte[] classFile) {
    var type =
        new ClassLoader(ReusedSlotsTest.class.getClassLoader()) {
          Class<?> define() {
            return defineClass("Odd", classFile, 0, classFile.length);
          }
        }.define();
    assertThat(type.getDeclaredMethods()).hasSize(1);
    return type;
  }

  private static Hook hook(String method, int argument) {
    return new Hook(
        "test",
        "Odd",
        Point.EXIT,
        method,
        "",
        new Taken(argument),
        null,
        "",
        "slot",
        Effect.KEEP_LATEST,
        Meaning.NOTHING,
        "",
        false,
        List.of());
  }
}
