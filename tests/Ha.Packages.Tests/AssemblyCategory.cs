// The package takes minutes to build, so the gate runs none of these tests.
[assembly: Trait(Category.Name, Category.Extended)]
