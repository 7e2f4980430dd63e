using System.Reflection;
using System.Reflection.Emit;

namespace Ha.Tests;

/// <summary>Reads from compiled code which types use which. Constants are inlined, so their use is not found.</summary>
internal static class TypeReferences
{
    private const BindingFlags Declared = BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.Instance
        | BindingFlags.Static | BindingFlags.DeclaredOnly;

    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes).GetFields()
        .Select(field => (OpCode)field.GetValue(null)!).ToDictionary(code => code.Value);

    /// <summary>The references within an assembly. A nested type counts as its outermost type.</summary>
    public static IEnumerable<(Type From, Type To)> In(Assembly assembly) => assembly.GetTypes()
        .SelectMany(type => UsedBy(type).SelectMany(Parts).Where(used => used.Assembly == assembly)
            .Select(used => (Outermost(type), Outermost(used))))
        .Distinct();

    /// <summary>The setters and other methods without a result that each type calls.</summary>
    public static IEnumerable<(Type From, MemberInfo Setter)> WritesIn(Assembly assembly) =>
        from type in assembly.GetTypes()
        from method in MethodsOf(type)
        from member in NamedIn(method)
        where member is MethodInfo called && called.ReturnType == typeof(void)
        select (Outermost(type), member);

    private static MethodBase[] MethodsOf(Type type) =>
        [.. type.GetMethods(Declared), .. type.GetConstructors(Declared)];

    private static Type Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type;

    /// <summary>A type, or the types that an array or a generic type is made of.</summary>
    private static IEnumerable<Type> Parts(Type type) =>
        type.HasElementType ? Parts(type.GetElementType()!)
        : type.IsGenericParameter ? []
        : type.IsConstructedGenericType
            ? type.GetGenericArguments().SelectMany(Parts).Append(type.GetGenericTypeDefinition())
        : [type];

    private static IEnumerable<Type> UsedBy(Type type)
    {
        if (type.BaseType is { } ancestor) yield return ancestor;
        foreach (var one in type.GetInterfaces()) yield return one;
        foreach (var one in type.GetFields(Declared)) yield return one.FieldType;
        foreach (var method in MethodsOf(type))
        {
            if (method is MethodInfo { ReturnType: var result }) yield return result;
            foreach (var one in method.GetParameters()) yield return one.ParameterType;
            if (method.GetMethodBody() is not { } body) continue;
            foreach (var one in body.LocalVariables) yield return one.LocalType;
            foreach (var member in NamedIn(method))
            {
                if ((member as Type ?? member.DeclaringType) is { } named) yield return named;
                if (member is MethodInfo { IsGenericMethod: true } generic)
                    foreach (var one in generic.GetGenericArguments()) yield return one;
            }
        }
    }

    /// <summary>The types and members that a method's instructions name.</summary>
    private static IEnumerable<MemberInfo> NamedIn(MethodBase method)
    {
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        var ofType = method.DeclaringType!.GetGenericArguments();
        var ofMethod = method.IsGenericMethod ? method.GetGenericArguments() : [];
        for (var at = 0; at < code.Length;)
        {
            var value = code[at] == 0xFE ? (short)((code[at++] << 8) | code[at++]) : code[at++];
            var operand = Codes[value].OperandType;
            if (operand is OperandType.InlineType or OperandType.InlineMethod or OperandType.InlineField
                or OperandType.InlineTok)
            {
                yield return method.Module.ResolveMember(BitConverter.ToInt32(code, at), ofType, ofMethod)!;
            }

            at += operand switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(code, at)),
                _ => 4,
            };
        }
    }
}
