using System.Collections;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Ha.Core.Contracts;
using Ha.Core.Protocol;

namespace Ha.Core.Tests;

/// <summary>
/// A node of an older version does not send the members that came later. Where they have a value of their own for that
/// case, it has to hold: the reader sets null otherwise, and the first decision would break.
/// </summary>
public sealed class MissingMembersTests
{
    private readonly NullabilityInfoContext nullability = new();

    [Fact]
    public void MemberThatWasNotSent_IsNotNull()
    {
        Assert.Empty(NullMembers(EngineJson.Default).Union(NullMembers(HaJson.Default)));
    }

    private List<string> NullMembers(JsonSerializerContext context)
    {
        var options = new JsonSerializerOptions(context.Options)
        {
            TypeInfoResolver = ((IJsonTypeInfoResolver)context).WithAddedModifier(static type =>
            {
                foreach (var member in type.Properties) member.IsRequired = false;
            }),
        };
        var found = new List<string>();
        var known = new HashSet<Type>();
        foreach (var root in context.GetType().GetCustomAttributesData()
            .Where(static one => one.AttributeType == typeof(JsonSerializableAttribute)))
            Visit((Type)root.ConstructorArguments[0].Value!);
        return found;

        void Visit(Type type)
        {
            type = Nullable.GetUnderlyingType(type) ?? type;
            if (!known.Add(type)) return;
            var shape = options.GetTypeInfo(type);
            if (shape.ElementType is { } element) Visit(element);
            if (shape.Kind != JsonTypeInfoKind.Object) return;
            foreach (var member in shape.Properties) Visit(member.PropertyType);
            if (type.IsAbstract) return;
            var empty = JsonSerializer.Deserialize("{}", shape)!;
            found.AddRange(shape.Properties.Select(static one => one.AttributeProvider).OfType<PropertyInfo>()
                .Where(one => HasOwnValue(one, type) && IsMissing(one.GetValue(empty)))
                .Select(one => $"{type.Name}.{one.Name}"));
        }
    }

    // Not those that were always sent: required ones, and the parameters of a constructor.
    private bool HasOwnValue(PropertyInfo member, Type type) =>
        member.SetMethod is not null && !member.IsDefined(typeof(RequiredMemberAttribute))
        && nullability.Create(member).WriteState == NullabilityState.NotNull
        && !type.GetConstructors().Any(one => one.GetParameters().Any(parameter => parameter.Name == member.Name));

    private static bool IsMissing(object? value) => value is null
        || (value is IStructuralEquatable and IList
            && value.GetType().GetProperty("IsDefault")?.GetValue(value) is true);
}
