// Each test builds a cluster, so CI runs only those of the categories Smoke and Ci.
[assembly: Trait(Category.Name, Category.Extended)]
