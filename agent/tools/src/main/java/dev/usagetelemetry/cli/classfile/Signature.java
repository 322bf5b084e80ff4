package dev.usagetelemetry.cli.classfile;

import static java.util.stream.Collectors.toMap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;
import net.bytebuddy.jar.asm.signature.SignatureReader;
import net.bytebuddy.jar.asm.signature.SignatureVisitor;

/** Parses a descriptor or a generic signature from a class file into {@link JavaType}s. */
public final class Signature extends SignatureVisitor {

  private final Map<String, JavaType> variables;
  private final Consumer<JavaType> to;
  private String name = "";
  private List<JavaType> arguments = new ArrayList<>();
  private List<JavaType> ofOuterClass = List.of();

  private Signature(Map<String, JavaType> variables, Consumer<JavaType> to) {
    super(Opcodes.ASM9);
    this.variables = variables;
    this.to = to;
  }

  /**
   * Returns the type of a field.
   *
   * @param variables the types of the type variables. A variable that is not in the map becomes
   *     unknown.
   */
  public static JavaType ofField(String signature, Map<String, JavaType> variables) {
    var types = new ArrayList<JavaType>();
    new SignatureReader(signature).acceptType(new Signature(variables, types::add));
    return types.get(0);
  }

  /** Returns the types of a method's parameters, followed by its return type. */
  public static List<JavaType> ofMethod(String signature, Map<String, JavaType> variables) {
    var types = new ArrayList<JavaType>();
    new SignatureReader(signature)
        .accept(
            new SignatureVisitor(Opcodes.ASM9) {
              @Override
              public SignatureVisitor visitParameterType() {
                return new Signature(variables, types::add);
              }

              @Override
              public SignatureVisitor visitReturnType() {
                return visitParameterType();
              }
            });
    return types;
  }

  /** Returns the names of the type parameters that a generic class or method declares. */
  static List<String> parameters(String signature) {
    var names = new ArrayList<String>();
    new SignatureReader(signature)
        .accept(
            new SignatureVisitor(Opcodes.ASM9) {
              @Override
              public void visitFormalTypeParameter(String name) {
                names.add(name);
              }
            });
    return names;
  }

  /**
   * Infers a generic method's type variables from its {@code Class} arguments only. For {@code <T>
   * T get(Class<T>)} and the argument {@code class(a.B)}, it maps {@code T} to {@code a.B}.
   */
  static Map<String, JavaType> variables(String signature, List<JavaType> arguments) {
    var variables = new HashMap<String, JavaType>();
    var names = parameters(signature);
    if (!names.isEmpty()) {
      // Parse each variable T as a fake class "^T", so that we can recognize it in the parameter
      // types.
      var identity = names.stream().collect(toMap(name -> name, name -> JavaType.of("^" + name)));
      var parameters = ofMethod(signature, identity);
      for (var i = 0; i < arguments.size() && i < parameters.size(); i++) {
        var parameter = parameters.get(i);
        var argument = arguments.get(i);
        if (isClass(parameter) && isClass(argument) && isVariable(parameter.lastArgument())) {
          variables.put(parameter.lastArgument().name().substring(1), argument.lastArgument());
        }
      }
    }
    return variables;
  }

  private static boolean isClass(JavaType type) {
    return type.name().equals("java.lang.Class") && type.arguments().size() == 1;
  }

  private static boolean isVariable(JavaType type) {
    return type.name().startsWith("^");
  }

  @Override
  public void visitBaseType(char descriptor) {
    to.accept(JavaType.of(Type.getType(String.valueOf(descriptor)).getClassName()));
  }

  @Override
  public void visitTypeVariable(String variable) {
    to.accept(variables.getOrDefault(variable, JavaType.UNKNOWN));
  }

  @Override
  public SignatureVisitor visitArrayType() {
    return new Signature(variables, type -> to.accept(new JavaType("[]", List.of(type))));
  }

  @Override
  public void visitClassType(String type) {
    name = type.replace('/', '.');
  }

  @Override
  public void visitInnerClassType(String type) {
    name += "$" + type;
    ofOuterClass = arguments;
    arguments = new ArrayList<>();
  }

  @Override
  public void visitTypeArgument() {
    arguments.add(JavaType.UNKNOWN);
  }

  @Override
  public SignatureVisitor visitTypeArgument(char wildcard) {
    return new Signature(variables, arguments::add);
  }

  @Override
  public void visitEnd() {
    // An inner class without type arguments of its own gets those of its outer class.
    to.accept(new JavaType(name, arguments.isEmpty() ? ofOuterClass : arguments));
  }
}
