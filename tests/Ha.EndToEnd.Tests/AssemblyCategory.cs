// Each test builds a cluster, so the gate runs only those that are marked as smoke tests.
[assembly: AssemblyTrait(Category.Name, Category.Extended)]
